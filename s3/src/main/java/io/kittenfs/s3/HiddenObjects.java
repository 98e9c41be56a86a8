package io.kittenfs.s3;

import io.kittenfs.access.admin.MinioAdmin;
import io.kittenfs.http.server.Routes;
import io.kittenfs.s3.protocol.S3Error;
import io.kittenfs.s3.protocol.Target;

/** Knows the objects at whose URL a reader would get the answer of a route. Thread-safe. */
record HiddenObjects(Routes routes, MinioAdmin admin) {

  /** Refuses to store such an object. A signed request passes all routes but those of mc admin. */
  void refuseIfHidden(Target target) {
    String key = target.text();
    boolean isHiddenFromPublic =
        !target.isInHost()
            && routes.isOpenPath("/" + key)
            && routes.control().rules().of(key).publicPrefixes().mayRead(key);
    if (isHiddenFromPublic || admin.isShadowedByAdminCall(target)) {
      throw S3Error.invalid(
          "/"
              + key
              + " is a route of KittenFS, so the object could not be read there. Choose another"
              + " key or bucket. Nothing was stored.");
    }
  }
}
