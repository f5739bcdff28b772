/** What an elector shares with metrics and the admin port. Any release may change it. */
package io.registrar.leader.internal;
