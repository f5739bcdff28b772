package io.registrar.server.fleet;

import java.time.Duration;

/**
 * A fleet's workload.
 *
 * @param agents how many agents register
 * @param concurrency the maximum number of requests in flight
 * @param churn how many changes follow once all are registered: agents update their details, leave,
 *     become unreachable and return
 * @param hold how long to keep running afterwards, registering again whenever the master has
 *     restarted
 * @param outageTimeout how long to wait for an unavailable master before giving up
 */
record FleetPlan(int agents, int concurrency, int churn, Duration hold, Duration outageTimeout) {}
