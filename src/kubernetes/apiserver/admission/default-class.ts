import {
  defaultClass,
  namesIngressClass,
  namesStorageClass,
  type ClassConsumer,
} from "../../../core/api/rules/default-class.ts"
import { cachedList } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import type { AdmissionPlugin } from "./plugin.ts"

/** https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass */
export const defaultStorageClass = defaulting(
  "DefaultStorageClass",
  "persistentvolumeclaims",
  namesStorageClass,
  "storageclasses",
  "storageClassName",
)

/** https://kubernetes.io/docs/concepts/services-networking/ingress/#default-ingress-class */
export const defaultIngressClass = defaulting(
  "DefaultIngressClass",
  "ingresses",
  namesIngressClass,
  "ingressclasses",
  "ingressClassName",
)

/** A plugin that sets the default class, if one exists, on new objects that specify none. */
function defaulting(
  name: string,
  plural: string,
  namesClass: (object: ClassConsumer) => boolean,
  classes: string,
  field: keyof NonNullable<ClassConsumer["spec"]>,
): AdmissionPlugin {
  return {
    name,
    handles: ({ operation, resource, subresource, object }) =>
      operation === "CREATE" &&
      resource.prefix === `${registryRoot}${plural}/` &&
      subresource === "" &&
      !namesClass(object),
    *mutate({ object }) {
      const chosen = defaultClass((yield* cachedList(`${registryRoot}${classes}/`)).objects)
      if (chosen) (object as ClassConsumer).spec = { ...(object as ClassConsumer).spec, [field]: chosen.metadata.name }
      return undefined
    },
  }
}
