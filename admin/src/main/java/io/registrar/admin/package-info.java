/** What operators need of a master; see {@link io.registrar.admin.AdminServer}. */
package io.registrar.admin;
