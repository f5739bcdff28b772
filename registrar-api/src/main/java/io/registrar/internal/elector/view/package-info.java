/** What the admin port, the meters and the integrations see of an elector. */
package io.registrar.internal.elector.view;
