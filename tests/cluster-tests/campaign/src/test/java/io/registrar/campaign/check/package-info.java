/** What the clients saw, and the rules that it must fit. Uses nothing of the product. */
package io.registrar.campaign.check;
