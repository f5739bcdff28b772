/** The parts of the admin port, and how a program adds to them. Any release may change it. */
package io.registrar.admin.internal;
