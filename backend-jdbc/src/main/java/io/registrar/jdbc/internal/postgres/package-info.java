/** The dialect of PostgreSQL. Not promised. */
package io.registrar.jdbc.internal.postgres;
