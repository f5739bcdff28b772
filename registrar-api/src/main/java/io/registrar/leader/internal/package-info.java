/** What metrics and the admin port need to know of an elector. Any release may change it. */
package io.registrar.leader.internal;
