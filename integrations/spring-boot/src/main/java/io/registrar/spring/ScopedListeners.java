package io.registrar.spring;

import io.registrar.leader.LeaderListener;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SimpleBeanTargetSource;

/**
 * Warns of listener beans whose object a scope can replace in mid-term. It looks only at the
 * proxies, so it creates no bean and needs to know no scope.
 */
final class ScopedListeners {
  private ScopedListeners() {}

  static void warnOf(List<LeaderListener> listeners) {
    for (LeaderListener listener : listeners) {
      if (listener instanceof ScopedObject
          && listener instanceof Advised proxy
          && proxy.getTargetSource() instanceof SimpleBeanTargetSource source) {
        String target = source.getTargetBeanName();
        LoggerFactory.getLogger(ScopedListeners.class)
            .warn(
                "the LeaderListener bean '{}' has a scoped proxy, as from @RefreshScope: a refresh"
                    + " can hang until the term ends, or stopLeading can go to a new object, so"
                    + " that two instances do the leader's work. Remove the scope from this bean,"
                    + " and have it call a separate scoped bean for the values that change",
                ScopedProxyUtils.isScopedTarget(target)
                    ? ScopedProxyUtils.getOriginalBeanName(target)
                    : target);
      }
    }
  }
}
