import type { IPersistentVolumeClaimSpec, IVolume, IVolumeProjection } from "kubernetes-models/v1"
import { parseQuantity } from "../../base/quantity.ts"
import { goQuote } from "../go-text.ts"

const retired = (deprecated: number, removed: number): string =>
  `deprecated in v1.${deprecated}, non-functional in v1.${removed}+`

export const retiredInPersistentVolumes: Readonly<Record<string, string>> = {
  cephfs: retired(28, 31),
  photonPersistentDisk: retired(11, 16),
  scaleIO: retired(16, 22),
  storageos: retired(22, 25),
  glusterfs: retired(25, 26),
  rbd: retired(28, 31),
}

const retiredInPods: Readonly<Record<string, string>> = {
  ...retiredInPersistentVolumes,
  gitRepo: "deprecated in v1.11, and disabled by default in v1.33+",
  flocker: retired(22, 25),
  quobyte: retired(22, 25),
}

export const sourceWarnings = (source: object, path: string, reasons: Readonly<Record<string, string>>): string[] =>
  Object.keys(source).flatMap((name) =>
    reasons[name] ? [`${path}.${name === "storageos" ? "storageOS" : name}: ${reasons[name]}`] : [],
  )

/** Catches the common mistake of writing `100m`, a tenth of a byte, for `100Mi`. */
export function fractionWarnings(path: string, amount: string | number | undefined): string[] {
  const nanos = amount === undefined ? 0n : (parseQuantity(amount)?.nanos ?? 0n)
  if (nanos % 1_000_000_000n === 0n) return []
  return [`${path}: fractional byte value ${goQuote(String(amount))} is invalid, must be an integer`]
}

export const claimWarnings = (spec: IPersistentVolumeClaimSpec | undefined, path: string): string[] =>
  (["requests", "limits"] as const).flatMap((side) =>
    fractionWarnings(`${path}.resources.${side}[storage]`, spec?.resources?.[side]?.["storage"]),
  )

export const volumeWarnings = (volumes: readonly IVolume[], path: string): string[] => [
  ...volumes.flatMap((volume, i) => [
    ...sourceWarnings(volume, `${path}[${i}]`, retiredInPods),
    ...claimWarnings(volume.ephemeral?.volumeClaimTemplate?.spec, `${path}[${i}].ephemeral.volumeClaimTemplate.spec`),
  ]),
  ...volumes.flatMap(overlapWarnings),
]

interface File {
  readonly path: string
  readonly source?: string
}

function overlapWarnings({ name, configMap, secret, downwardAPI, projected }: IVolume): string[] {
  const among = (files: readonly File[] | undefined, what: string): string[] =>
    overlaps(files ?? []).map((pair) => `volume ${goQuote(name)} (${what}): overlapping paths: ${pair}`)
  if (configMap?.items) return among(configMap.items, `ConfigMap ${goQuote(configMap.name ?? "")}`)
  if (secret?.items) return among(secret.items, `Secret ${goQuote(secret.secretName ?? "")}`)
  if (downwardAPI) return among(downwardAPI.items, "DownwardAPI")
  const sources = projected?.sources ?? []
  const isEmpty = sources.some((source) => Object.keys(source).length === 0)
  return [
    ...(isEmpty ? [`volume ${goQuote(name)} (Projected) has no sources provided`] : []),
    ...among(sources.flatMap(projectedFiles), "Projected"),
  ]
}

function projectedFiles({ configMap, secret, downwardAPI, serviceAccountToken }: IVolumeProjection): File[] {
  const from = (files: readonly File[] | undefined, source: string): File[] =>
    (files ?? []).map(({ path }) => ({ path, source }))
  if (configMap) return from(configMap.items, `ConfigMap ${goQuote(configMap.name ?? "")}`)
  if (secret) return from(secret.items, `Secret ${goQuote(secret.name ?? "")}`)
  if (downwardAPI) return from(downwardAPI.items, "DownwardAPI")
  return serviceAccountToken ? from([serviceAccountToken], "ServiceAccountToken") : []
}

/** Pairs of paths that are equal, or where one would have to be a directory. */
function overlaps(files: readonly File[]): string[] {
  const directories = files.map(({ path }) => (path.endsWith("/") ? path.replace(/\/+$/, "/") : `${path}/`))
  const shown = (i: number): string =>
    goQuote((directories[i] as string).slice(0, -1)) + (files[i]?.source ? ` (${files[i].source})` : "")
  return directories.flatMap((path, i) =>
    directories
      .slice(0, i)
      .flatMap((other, j) =>
        path.startsWith(other) || other.startsWith(path) ? [`${shown(i)} with ${shown(j)}`] : [],
      ),
  )
}
