// The card for each kind of node.
import { unreachable } from "../../../../core/base/assert.ts"
import { baseName } from "../../../../core/base/base-name.ts"
import { derived } from "../../../../core/base/memo.ts"
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { cardOfStop, type CardFault } from "../../../../worker/protocol/map.ts"
import type { Appearance } from "../cards/appearance.ts"
import { terminatingPhrase } from "../cards/object-card.ts"
import type { Effort } from "../layered/arrangements.ts"
import { fittedBlock, type Block } from "../layout/block.ts"
import { phrase, present, row, text, type Card, type IconName } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { factText, sentences } from "../scene.ts"
import { briefBlock, leadOf, faultWords, usualWords, type Brief } from "./closed-card.ts"
import { deliveryCard, isDelivery } from "./delivery-card.ts"
import type { MapFacts } from "./facts.ts"
import { insideOf, sampleSizes } from "./inside.ts"
import { withoutPrefix, type MapModel } from "./model.ts"
import { namespaceId, type MapNode } from "./nodes.ts"
import { objectBlock, openBlock, type Widths } from "./open-card.ts"
import { spokenOf } from "./speech.ts"
import { mapText } from "./text.ts"
import type { Unit } from "./units.ts"

export function areaTitle(sheet: Sheet, { facts, isGrouped }: MapModel, name: string): Card {
  const { t, density } = sheet
  const id = namespaceId(name)
  const title = phrase(text(t("views>cluster>namespace"), "muted", density.small), text(name, "label", density.small))
  const rows = [row(title, facts.graph.terminating?.includes(id) && terminatingPhrase(sheet))]
  if (!isGrouped) return { id: `namespace:${name}`, frame: "none", rows }
  return { id, frame: "none", rows, description: mapText("namespace", { name }), disclosure: "open" }
}

const missingWords = (): readonly string[] => [mapText("state>missing"), mapText("state>missingBrief")]

const roleOf = ({ system }: MapFacts, fault: CardFault | undefined): Brief["role"] =>
  fault?.role ?? (system.faults.length > 0 ? "receded" : undefined)

const appearanceOf = ({ appearances }: MapFacts, object: GraphObject): Appearance =>
  appearances.get(object.key) ?? { object, colour: undefined, description: object.name }

function briefOfUnit(
  sheet: Sheet,
  { facts, prefix, collectors }: MapModel,
  unit: Unit,
  fault: CardFault | undefined,
): Brief {
  const { key, object, services } = unit
  const { system } = facts
  const appearance = appearanceOf(facts, object)
  const callers = collectors.get(key)
  const blocked = system.calls.find(({ to = "", policies }) => policies && cardOfStop(to, system.backends) === key)
  const notes = present(
    callers !== undefined && object.look === "ready" && mapText("state>collects", { count: callers }),
    system.faults.length === 0 && blocked && mapText("state>policyNamed", { policies: blocked.policies }),
  )
  const isStore = system.workloads.some((each) => each.key === key && each.isStore)
  return {
    card: {
      id: key,
      colour: "var(--accent)",
      description: sentences(
        `${object.kind} ${object.name}: ${factText(sheet.t, object.status)}`,
        spokenOf(key, system),
      ),
      object: { name: object.name, workload: key, look: object.look },
      disclosure: "onClick",
    },
    name: withoutPrefix(object.name, prefix),
    icons: present<IconName>(services.some(({ isExposed }) => isExposed) && "internet", isStore && "etcd"),
    lead: leadOf(sheet, appearance, fault),
    words: fault ? faultWords(fault) : [...notes, ...usualWords(sheet, appearance)],
    role: roleOf(facts, fault),
    isDashed: object.look === "terminating",
  }
}

/** A route, a Gateway, or a Service that is not the way into one workload. */
function briefOfObject(
  { facts, prefix }: MapModel,
  { object, description }: Appearance,
  fault: CardFault | undefined,
): Brief {
  const { key, kind, name, look, missing, workload } = object
  return {
    card: { id: key, description, selects: missing && workload, object: { name, workload: key, look } },
    name: withoutPrefix(name, prefix),
    icons: present<IconName>(facts.system.entrances.some((each) => each.key === key && each.isExposed) && "internet"),
    words: missing ? missingWords() : fault ? faultWords(fault) : [kind],
    role: roleOf(facts, fault),
    isDashed: missing === true,
  }
}

/** A closed card says the same at every size, and a layout tries many. */
const knownBriefs = derived<MapModel, Map<string, Brief>>(() => new Map())

/** An open card shows fewer Pods as the map folds. Rather than be higher than the pane, it grows wider, and then shows fewer. */
function fittingCard(sheet: Sheet, width: number, blockWith: (podsMax: number, width: number) => Block): Block {
  const { density, pane } = sheet
  const first = sheet.fold >= fold.controllers ? 1 : sheet.fold >= fold.pods ? 3 : sampleSizes[0]
  const room = { width: pane.width - 2 * density.margin, height: pane.height - 2 * density.margin }
  const sizes = density.level === level.packed ? sampleSizes.filter((size) => size <= first) : []
  return sizes.reduce(
    (block, size) => (block.height <= room.height ? block : blockWith(size, room.width)),
    blockWith(first, width),
  )
}

export function blockOf(sheet: Sheet, model: MapModel, node: MapNode, widths: Widths, effort: Effort): Block {
  const { facts } = model
  const { id } = node
  const fault = facts.system.faults.find(({ key }) => (model.nodeOf.get(key) ?? key) === id)
  const brief = (content: Brief): Block => briefBlock(sheet, content, widths.closed)
  switch (node.type) {
    case "closed": {
      const content = knownBriefs(model).get(id) ?? briefOfUnit(sheet, model, node.unit, fault)
      knownBriefs(model).set(id, content)
      return brief(content)
    }
    case "open": {
      const options = { effort, fault, spoken: spokenOf(id, facts.system) }
      const blockWith = (podsMax: number, open: number): Block => {
        const whole = podsMax >= Math.min(node.unit.pods.length, sampleSizes[0]) && model.insides.get(id)
        const inside = whole || insideOf(facts, node.unit, node.chains, podsMax)
        return openBlock(sheet, facts, inside, { ...options, widths: { ...widths, open } })
      }
      // The Pod that is open must stay.
      return facts.openPod ? blockWith(sampleSizes[0], widths.open) : fittingCard(sheet, widths.open, blockWith)
    }
    case "missing": {
      const { name } = node
      const card = {
        id,
        description: mapText("spoken>missing", { name }),
        selects: facts.system.calls.find(({ to }) => to === id)?.from,
      }
      return brief({ card, name, words: missingWords(), role: "receded", isDashed: true })
    }
    case "namespace": {
      const { name, units } = node
      const count = mapText("workloads", { count: units.length })
      const description = sentences(mapText("namespace", { name }), count, fault && spokenOf(fault.key, facts.system))
      const words = [fault ? baseName(fault.key) : count]
      return brief({ card: { id, description, disclosure: "onClick" }, name, words, role: roleOf(facts, fault) })
    }
    case "object": {
      const appearance = appearanceOf(facts, node.object)
      if (isDelivery(node.object))
        return fittedBlock(sheet, deliveryCard(sheet, appearance), Math.min(widths.open, 1.5 * widths.card))
      // Routes are the subject where a lesson picks them.
      const isBrief =
        !model.isDetailed && !sheet.isPicked("routes") && ["gateway", "route", "service"].includes(node.object.role)
      return isBrief
        ? brief(briefOfObject(model, appearance, fault))
        : objectBlock(sheet, appearance, widths, !node.area)
    }
    default:
      return unreachable(node)
  }
}
