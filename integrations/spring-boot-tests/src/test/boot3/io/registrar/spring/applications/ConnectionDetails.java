package io.registrar.spring.applications;

import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;

/** As Testcontainers and Docker Compose make them for Boot 3. */
record ConnectionDetails(String getJdbcUrl, String getUsername, String getPassword)
    implements JdbcConnectionDetails {}
