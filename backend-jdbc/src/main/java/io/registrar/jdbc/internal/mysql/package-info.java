/** The dialect of MariaDB and MySQL. Not promised. */
package io.registrar.jdbc.internal.mysql;
