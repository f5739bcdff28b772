/** Internal. The workload and the measurements that every system is given alike. */
package io.registrar.benchmark.harness;
