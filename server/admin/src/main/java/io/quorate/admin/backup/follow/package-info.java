/** Records a cluster's writes in a folder, and keeps that folder's bases. */
@NullMarked
package io.quorate.admin.backup.follow;

import org.jspecify.annotations.NullMarked;
