/** What one operation has changed, before it joins a batch. */
package io.registrar.internal.registrar.edit;
