import type { ApiObject } from "../../meta.ts"

const modes: readonly (readonly [mode: string, short: string])[] = [
  ["ReadWriteOnce", "RWO"],
  ["ReadOnlyMany", "ROX"],
  ["ReadWriteMany", "RWX"],
  ["ReadWriteOncePod", "RWOP"],
]
export const accessModesText = (some: readonly string[] = []): string =>
  modes
    .filter(([mode]) => some.includes(mode))
    .map(([, short]) => short)
    .join(",")

/** The storage class name. The legacy annotation takes precedence over the field. */
export const storageClassOf = ({
  metadata,
  spec,
}: ApiObject & { readonly spec?: { readonly storageClassName?: string } }): string =>
  metadata.annotations?.["volume.beta.kubernetes.io/storage-class"] ?? spec?.storageClassName ?? ""

/** The Status cell of a PersistentVolume or PersistentVolumeClaim. */
export const phaseOf = ({ metadata, status }: ApiObject & { readonly status?: { readonly phase?: string } }): string =>
  metadata.deletionTimestamp ? "Terminating" : (status?.phase ?? "")
