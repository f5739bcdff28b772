/** Keeps Boot and Spring from taking the admin port's Jetty for the application's web server. */
package io.registrar.spring.internal.jetty;
