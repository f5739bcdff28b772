/** The processes, disks and links that faults strike. */
package io.registrar.campaign.cluster;
