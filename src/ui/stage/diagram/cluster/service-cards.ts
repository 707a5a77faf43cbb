import type { Appearance } from "../cards/appearance.ts"
import { objectCard } from "../cards/object-card.ts"
import { present, type Card } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"
import { apiServerService, isEssential, summarise, withRole, type ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { label } from "./row-label.ts"

/** With more Services than this, their cards drop ports and selectors when space is short. */
const detailedMax = 3
const detailedWidthMin = 176

/** A load balancer that is drawn says by itself that it is pending. */
export function besideBalancer(service: Appearance, { entrances }: Flow): Appearance {
  const { key, problem } = service.object
  const isPending = typeof problem === "object" && problem.say === "externalIpPending"
  const isDrawn = entrances.some((each) => each.type === "balancer" && each.service === key)
  return isPending && isDrawn ? { ...service, object: { ...service.object, problem: undefined } } : service
}

/** The Services, as a row of this width can show them. */
export function serviceCards(sheet: Sheet, facts: ClusterFacts, flow: Flow, width: number): readonly Card[] {
  if (!sheet.shows("services")) return []
  const { t, density } = sheet
  const isBuiltIn = ({ object }: Appearance): boolean => object.key === apiServerService
  // Services that users can reach come first, and the API server's own Service last.
  const rank = (service: Appearance): number =>
    isBuiltIn(service) ? 2 : service.object.isExposed || flow.links.some(({ to }) => to === service.object.key) ? 0 : 1
  const all = withRole(facts, "service")
    .filter(({ object }) => object.key !== flow.band)
    .toSorted((a, b) => rank(a) - rank(b))
  const hasRoomForBuiltIn =
    all.length === 1 && !flow.band && density.level <= level.tight && !sheet.isPicked("services")
  const showsBuiltIn = hasRoomForBuiltIn || isNamed(facts.named, apiServerService)
  const listed = showsBuiltIn ? all : all.filter((each) => !isBuiltIn(each))
  const isBystander = ({ object }: Appearance): boolean =>
    !flow.reached.has(object.key) && !isEssential(facts, object) && listed.length > detailedMax
  const { shown } = summarise(facts, sheet.fold < fold.services ? listed : listed.filter((each) => !isBystander(each)))
  const omitted = listed.length - shown.length
  const areMany = shown.length > Math.min(detailedMax, width / detailedWidthMin)
  const isBrief = density.level >= (!areMany ? level.dense : sheet.isPicked("services") ? level.tight : level.snug)
  const showsKind = listed.length <= detailedMax || density.level === level.spacious
  const cards = shown.map((service) => {
    const lacksQuorum = isBuiltIn(service) && facts.etcd?.state === "noQuorum"
    const object = lacksQuorum ? { ...service.object, look: "notReady" as const } : service.object
    return objectCard(sheet, besideBalancer({ ...service, object }, flow), { isBrief, showsKind, canWiden: true })
  })
  return present(
    !showsKind && label(sheet, "services-label", t("views>display>part>services")),
    ...cards,
    omitted > 0 && label(sheet, "more-services", t("views>more", { count: omitted })),
  )
}
