/** The properties, and what else the starter's packages share. */
package io.registrar.spring.internal;
