package io.registrar.spring.applications;

import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** As Testcontainers and Docker Compose make them for Boot 4. */
record ConnectionDetails(String getJdbcUrl, String getUsername, String getPassword)
    implements JdbcConnectionDetails {}
