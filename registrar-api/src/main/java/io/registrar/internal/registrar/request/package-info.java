/** Request keys: the fingerprint that tells a repetition from another request, and the receipt. */
package io.registrar.internal.registrar.request;
