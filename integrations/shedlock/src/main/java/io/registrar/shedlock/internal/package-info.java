/** What our Spring Boot starter needs of the locks. Internal. */
package io.registrar.shedlock.internal;
