/** How watches work. Internal: any release may change it. */
package io.registrar.watch.internal;
