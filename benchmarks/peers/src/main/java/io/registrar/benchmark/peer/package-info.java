/** Internal. The scenarios for etcd and SOFAJRaft. */
package io.registrar.benchmark.peer;
