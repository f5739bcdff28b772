package io.registrar.spring;

import io.registrar.leader.LeaderListener;
import java.util.List;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SimpleBeanTargetSource;

/**
 * Refuses listener beans whose object a scope can replace in mid-term. It looks only at the
 * proxies, so it creates no bean and needs to know no scope.
 */
final class ScopedListeners {
  private ScopedListeners() {}

  static void refuseAmong(List<LeaderListener> listeners) {
    for (LeaderListener listener : listeners) {
      if (listener instanceof ScopedObject
          && listener instanceof Advised proxy
          && proxy.getTargetSource() instanceof SimpleBeanTargetSource source) {
        String target = source.getTargetBeanName();
        throw new IllegalStateException(
            "the LeaderListener bean '"
                + (ScopedProxyUtils.isScopedTarget(target)
                    ? ScopedProxyUtils.getOriginalBeanName(target)
                    : target)
                + "' has a scoped proxy, as from @RefreshScope, so the leader's work would be done"
                + " twice. Remove the scope from this bean, and have it call a separate scoped bean"
                + " for the values that change");
      }
    }
  }
}
