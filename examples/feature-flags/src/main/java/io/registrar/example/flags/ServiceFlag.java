package io.registrar.example.flags;

import io.registrar.record.Migration;
import io.registrar.record.RecordType;

/** The flag "billing.retry" becomes the flag "retry" of the service "billing". */
record ServiceFlag(String service, String name, String value) {
  static final RecordType<ServiceFlag> TYPE =
      RecordType.json("flag", ServiceFlag.class, flag -> flag.service() + "/" + flag.name());

  static final Migration BY_SERVICE =
      Migration.of(1, "flags by service").convert(Flag.TYPE, TYPE, ServiceFlag::of);

  static ServiceFlag of(Flag former) {
    String[] parts = former.name().split("\\.", 2);
    return parts.length == 2
        ? new ServiceFlag(parts[0], parts[1], former.value())
        : new ServiceFlag("", former.name(), former.value());
  }
}
