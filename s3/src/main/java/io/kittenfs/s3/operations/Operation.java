package io.kittenfs.s3.operations;

import io.kittenfs.http.Exchange;
import io.kittenfs.s3.protocol.Parameters;
import io.kittenfs.s3.protocol.Target;
import java.util.Set;

/** What a request asks for. */
public enum Operation {
  LIST_BUCKETS,
  HEAD_BUCKET,
  CREATE_BUCKET,
  DELETE_BUCKET,
  GET_LOCATION,
  VERSIONING,
  FIXED_SETTING,
  POLICY,
  LIFECYCLE,
  CORS,
  BUCKET_TAGS,
  BUCKET_LOCK,
  ENCRYPTION,
  LIST_OBJECTS,
  LIST_VERSIONS,
  LIST_UPLOADS,
  DELETE_OBJECTS,
  ACL,
  GET_ATTRIBUTES,
  TAGS,
  RETENTION,
  LEGAL_HOLD,
  GET_OBJECT,
  PUT_OBJECT,
  COPY_OBJECT,
  DELETE_OBJECT,
  BEGIN_UPLOAD,
  PUT_PART,
  LIST_PARTS,
  COMPLETE_UPLOAD,
  ABORT_UPLOAD,
  /** Anything else. */
  UNSUPPORTED;

  /** The methods that read, replace and remove a setting. */
  private static final Set<String> OF_SETTINGS = Set.of("GET", "PUT", "DELETE");

  public static Operation of(Exchange exchange, Parameters parameters, Target target) {
    String method = exchange.method();
    if (target.bucket().isEmpty()) {
      return method.equals("GET") || method.equals("HEAD") ? LIST_BUCKETS : UNSUPPORTED;
    }
    if (parameters.has("acl")) {
      return isGetOrPut(method) ? ACL : UNSUPPORTED;
    }
    return target.isObject() ? ofObject(exchange, parameters) : ofBucket(method, parameters);
  }

  private static boolean isGetOrPut(String method) {
    return method.equals("GET") || method.equals("PUT");
  }

  private static Operation ofObject(Exchange exchange, Parameters parameters) {
    String method = exchange.method();
    if (parameters.has("tagging")) {
      return OF_SETTINGS.contains(method) ? TAGS : UNSUPPORTED;
    }
    if (parameters.has("retention") || parameters.has("legal-hold")) {
      return !isGetOrPut(method)
          ? UNSUPPORTED
          : parameters.has("retention") ? RETENTION : LEGAL_HOLD;
    }
    if (parameters.has("uploadId")) {
      return switch (method) {
        case "GET", "HEAD" -> LIST_PARTS;
        case "PUT" -> PUT_PART;
        case "POST" -> COMPLETE_UPLOAD;
        case "DELETE" -> ABORT_UPLOAD;
        default -> UNSUPPORTED;
      };
    }
    return switch (method) {
      case "GET" -> parameters.has("attributes") ? GET_ATTRIBUTES : GET_OBJECT;
      case "HEAD" -> GET_OBJECT;
      case "PUT" -> ObjectRoutes.isCopy(exchange) ? COPY_OBJECT : PUT_OBJECT;
      case "POST" -> parameters.has("uploads") ? BEGIN_UPLOAD : UNSUPPORTED;
      case "DELETE" -> DELETE_OBJECT;
      default -> UNSUPPORTED;
    };
  }

  private static Operation ofBucket(String method, Parameters parameters) {
    if (parameters.has("policy") && OF_SETTINGS.contains(method)) {
      return POLICY;
    }
    if (parameters.has("lifecycle") && OF_SETTINGS.contains(method)) {
      return LIFECYCLE;
    }
    if (parameters.has("cors") && OF_SETTINGS.contains(method)) {
      return CORS;
    }
    if (parameters.has("tagging") && OF_SETTINGS.contains(method)) {
      return BUCKET_TAGS;
    }
    if (parameters.has("versioning")) {
      return isGetOrPut(method) ? VERSIONING : UNSUPPORTED;
    }
    if (parameters.has("object-lock") && isGetOrPut(method)) {
      return BUCKET_LOCK;
    }
    if (parameters.has("encryption") && isGetOrPut(method)) {
      return ENCRYPTION;
    }
    if (FixedSettings.of(method, parameters).isPresent()) {
      return FIXED_SETTING;
    }
    return switch (method) {
      case "GET" -> ofList(parameters);
      case "HEAD" -> HEAD_BUCKET;
      case "PUT" -> CREATE_BUCKET;
      case "POST" -> parameters.has("delete") ? DELETE_OBJECTS : UNSUPPORTED;
      case "DELETE" -> DELETE_BUCKET;
      default -> UNSUPPORTED;
    };
  }

  private static Operation ofList(Parameters parameters) {
    if (parameters.has("location")) {
      return GET_LOCATION;
    }
    if (parameters.has("uploads")) {
      return LIST_UPLOADS;
    }
    return parameters.has("versions") ? LIST_VERSIONS : LIST_OBJECTS;
  }

  /** Whether a parameter names the setting that this operation is about. */
  boolean isNamedBy(String parameter) {
    return switch (this) {
      case ACL -> parameter.equals("acl");
      case POLICY -> parameter.equals("policy");
      case LIFECYCLE -> parameter.equals("lifecycle");
      case VERSIONING -> parameter.equals("versioning");
      case FIXED_SETTING -> FixedSettings.isName(parameter);
      case BUCKET_LOCK -> parameter.equals("object-lock");
      case ENCRYPTION -> parameter.equals("encryption");
      case RETENTION -> parameter.equals("retention");
      case LEGAL_HOLD -> parameter.equals("legal-hold");
      case CORS -> parameter.equals("cors");
      case TAGS, BUCKET_TAGS -> parameter.equals("tagging");
      default -> false;
    };
  }

  /** Whether its fields describe a new object. */
  public boolean describesObject() {
    return this == PUT_OBJECT || this == COPY_OBJECT || this == BEGIN_UPLOAD;
  }

  /** Whether it lists keys of all workers. */
  public boolean isList() {
    return switch (this) {
      case LIST_BUCKETS, LIST_OBJECTS, LIST_VERSIONS, LIST_UPLOADS, DELETE_BUCKET -> true;
      default -> false;
    };
  }
}
