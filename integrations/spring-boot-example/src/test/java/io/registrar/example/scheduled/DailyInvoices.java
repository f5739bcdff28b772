package io.registrar.example.scheduled;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The manual's pattern for work that must never be skipped. */
@Component
class DailyInvoices {
  record Progress(String id, LocalDate next) {}

  static final RecordType<Progress> PROGRESS =
      RecordType.json("progress", Progress.class, Progress::id);
  static final Progress START = new Progress("invoices", LocalDate.of(2027, 1, 1));

  interface Billing {
    void sendInvoicesOf(LocalDate day);
  }

  private final LeaderElector elector;
  private final Billing billing;
  private final Clock clock;

  DailyInvoices(LeaderElector elector, Billing billing, Clock clock) {
    this.elector = elector;
    this.billing = billing;
    this.clock = clock;
  }

  @Scheduled(fixedDelayString = "${invoices.check:PT1M}")
  @SchedulerLock(name = "invoices", lockAtMostFor = "10m")
  public void catchUp() throws Exception {
    Registrar registrar = elector.registrar().orElseThrow();
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    LocalDate day = registrar.registry().get(PROGRESS, START.id()).orElse(START).next();
    while (day.isBefore(today)) {
      billing.sendInvoicesOf(day);
      day = day.plusDays(1);
      Progress done = new Progress(START.id(), day);
      // Throws once the lead is lost, and so ends this run.
      registrar
          .applyAndWait(
              edit -> {
                edit.put(PROGRESS, done);
                return done;
              })
          .result();
    }
  }
}
