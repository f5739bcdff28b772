/** Words for logs and exceptions: causes, throttled warnings, and URLs without their secrets. */
package io.registrar.internal.base.message;
