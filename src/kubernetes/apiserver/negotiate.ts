import type { GroupVersionKind, Status } from "../../core/api/meta.ts"
import { notAcceptable, routeNotAcceptable } from "../../core/api/status.ts"

/** The negotiated media type and conversion of a response. */
export interface Media {
  /** One of the media types that the path supports (`Route.types`). */
  readonly type: string
  /** The kind to convert the object to, or undefined for no conversion. */
  readonly as?: GroupVersionKind
}

const plain: Media = Object.freeze({ type: "application/json" })

/** The media types and conversions that a path supports. */
interface Route {
  readonly types: readonly string[]
  allows(as: GroupVersionKind): boolean
}

interface Clause {
  /** A media type such as "application/json", possibly with wildcards. */
  readonly type: string
  readonly parameters: ReadonlyMap<string, string>
  readonly quality: number
}

/**
 * Picks the highest-quality clause of the Accept header that the route supports, or JSON without a header. Upstream:
 * the router's check of plain media types, then apiserver's NegotiateMediaTypeOptions.
 */
export function negotiate(header: string | undefined, route: Route): Media | Status {
  if (header === undefined || header === "" || header === "application/json" || header === "*/*") return plain
  const names = header.split(",").map((clause) => (clause.split(";")[0] ?? "").trim())
  if (!names.some((name) => name === "*/*" || route.types.includes(name))) return routeNotAcceptable(route.types)
  for (const { type: requested, parameters } of clausesOf(header)) {
    const type = route.types.find((each) => fits(requested, each))
    if (type === undefined) continue
    if (parameters.has("stream") && parameters.get("stream") !== "watch") continue
    const [kind, group, version] = ["as", "g", "v"].map((name) => parameters.get(name))
    if (kind === undefined && group === undefined && version === undefined) return { type }
    const as = { kind: kind ?? "", group: group ?? "", version: version ?? "" }
    if (route.allows(as)) return { type, as }
  }
  return notAcceptable(route.types)
}

/** The clauses sorted by quality, then by specificity. */
function clausesOf(header: string): Clause[] {
  const clauses = header.split(",").map((text): Clause => {
    const [type = "", ...rest] = text.split(";").map((part) => part.trim())
    const parameters = new Map(rest.map((part) => [part.split("=")[0] ?? "", part.slice(part.indexOf("=") + 1).trim()]))
    const quality = Number(parameters.get("q") ?? 1)
    return { type: type === "*" ? "*/*" : type, parameters, quality: Number.isNaN(quality) ? 1 : quality }
  })
  return clauses.sort((a, b) => b.quality - a.quality || stars(a) - stars(b))
}

const stars = ({ type }: Clause): number => type.split("*").length
const fits = (requested: string, type: string): boolean =>
  requested === type || requested === "*/*" || (requested.endsWith("/*") && type.startsWith(requested.slice(0, -1)))
