/** Tests of the shipped image, alert rules, and files for Compose, Swarm and Kubernetes. */
@NullMarked
package io.quorate.it.deployment;

import org.jspecify.annotations.NullMarked;
