// Decides from the schema where an entry of a manifest belongs.
import { columnWithin, lineageOf, shapeWithin, type Entry } from "./outline.ts"
import { fieldMeant, homesBelow, isScalar, listFor, successorOf, type Shape } from "./shape.ts"

export interface Home {
  /** The mapping or list that should have the entry. */
  readonly parent: Entry
  /** The keys that are missing between the two. */
  readonly missingKeys?: readonly string[]
}

/** Undefined if the entry is in its place, or if its place is not clear. `previous` is the entry before it. */
export function homeOf(entry: Entry, previous: Entry, entries: readonly Entry[]): Home | undefined {
  const { parent } = entry
  // The first field of an item moves with its dash.
  if (!parent?.shape || parent.shape.is === "any" || parent.row === entry.row) return undefined
  // Indentation alone can put the entry into these.
  const open = lineageOf(previous).filter(({ value }) => value === "")
  const isAligned = entry.column === parent.children[0]?.column
  if (entry.type === "item") {
    const list = bestList(entry, isAligned ? [parent, ...open] : open)
    const itemAbove = list?.children.findLast(({ type, row }) => type === "item" && row < entry.row)
    if (itemAbove && continues(entry, itemAbove)) return { parent: itemAbove }
    return list && (list !== parent || !isAligned) ? { parent: list } : undefined
  }
  // A number among the labels needs quotes, even if the metadata has a field of that name.
  if (parent.parent?.key === "metadata" && entry.shape && entry.value !== "" && isAligned) return undefined
  const isRepeated = parent.children.some(({ key, row }) => key === entry.key && row < entry.row)
  // No resource has the name of a field, such as `replicas`.
  const isResource = parent.shape.is === "map" && entry.shape?.is === "quantity"
  const owner = isResource ? open.find((each) => takes(each, entry)) : undefined
  if (owner) return { parent: owner }
  if (entry.shape && !isRepeated && (parent.shape.is === "struct" || (!isEmpty(entry) && suits(entry, entry.shape))))
    return isAligned ? undefined : { parent }
  if (isRepeated && parent.parent && previous.value !== "" && startsItem(parent.parent, entry))
    return { parent: parent.parent }
  // Such as `volumes` for `volumeMounts`: the list is in its place, and has the wrong name.
  const itemKeys = entry.children.flatMap(({ type, children }) =>
    type === "item" ? children.map(({ key }) => key) : [],
  )
  if (!entry.shape && parent.shape.is === "struct" && listFor(parent.shape, itemKeys) !== undefined) return undefined
  const shiftTo = (each: Entry): number => Math.abs(columnWithin(each, entries) - entry.column)
  const [near] = open
    .filter((each) => takes(each, entry) || startsItem(each, entry))
    .toSorted((a, b) => shiftTo(a) - shiftTo(b))
  if (near) return { parent: near }
  return isRepeated || parent.shape.is !== "struct" ? undefined : distantHome(entry, open, entries)
}

const isEmpty = ({ value, children }: Entry): boolean => value === "" && children.length === 0

/** Whether a field's value is of the sort that the schema wants. */
function suits(entry: Entry, shape: Shape): boolean {
  const { value } = entry
  if (shape.is === "any" || isEmpty(entry)) return true
  if (value === "" || /^[[{]/.test(value)) return !isScalar(shape)
  if (shape.is === "quantity") return /^["']?[\d.]/.test(value)
  return shape.is === "string" ? !/^([\d]+|true|false)$/.test(value) : isScalar(shape)
}

function takes({ shape, value, children }: Entry, field: Entry): boolean {
  const expected = shape?.is === "struct" && value === "" ? shape.field(field.key) : undefined
  return expected !== undefined && suits(field, expected) && !children.some(({ key }) => key === field.key)
}

/** The keys that an item of this shape must have, and that this one lacks. */
export const lackedKeys = ({ children }: Entry, shape: Shape | undefined): readonly string[] =>
  shape?.is === "struct" ? shape.required.filter((name) => !children.some(({ key }) => key === name)) : []

/** Whether two items are one with a dash too many: either is incomplete, and their fields fit together. */
const continues = (item: Entry, above: Entry): boolean =>
  item.children[0]?.row === item.row &&
  above.children.length > 0 &&
  [item, above].some((each) => lackedKeys(each, above.shape).length > 0) &&
  item.children.every((field) => takes(above, field))

/** Whether the field begins an item of the list, and lacks the dash. */
function startsItem({ shape, children }: Entry, field: Entry): boolean {
  if (shape?.is !== "list" || shape.of.is !== "struct" || !shape.of.field(field.key)) return false
  const itemAbove = children.findLast(({ type, row }) => type === "item" && row < field.row)
  return itemAbove === undefined || itemAbove.children[0]?.key === field.key
}

/** The list whose items can have the most of this item's leading fields. Of equals, it is the first. */
function bestList(item: Entry, candidates: readonly Entry[]): Entry | undefined {
  const score = ({ shape }: Entry): number => {
    if (shape?.is !== "list") return 0
    if (item.children.length === 0) return Number(suits(item, shape.of))
    const firstUnknown = item.children.findIndex((field) => !shapeWithin(shape.of, field))
    return firstUnknown < 0 ? item.children.length : firstUnknown
  }
  // A mapping that begins with a dash has a dash too many, not a misplaced item.
  if (item.parent?.children[0] === item) return undefined
  const best = Math.max(1, ...candidates.map(score))
  return candidates.find((each) => score(each) === best)
}

const distanceMax = 4

function distantHome(field: Entry, open: readonly Entry[], entries: readonly Entry[]): Home | undefined {
  const { parent, key } = field
  if (parent?.shape?.is !== "struct") return undefined
  const present = parent.children.map((each) => each.key)
  if ((successorOf(parent.shape, key) ?? fieldMeant(parent.shape, key, present)) !== undefined) return undefined
  const [above] = open
  const mapAbove = above?.shape?.is === "map" && suits(field, above.shape.of) && field.value !== "" ? above : undefined
  if (mapAbove?.children.length === 0) return { parent: mapAbove }

  const takers = entries.filter((each) => takes(each, field) && !lineageOf(each).includes(field))
  const least = Math.min(distanceMax, ...takers.map((each) => distance(parent, each)))
  const [nearest, asNear] = takers.filter((each) => distance(parent, each) === least)
  const paths = homesBelow(parent.shape, key)
  const [path, otherPath] = paths
  if (nearest && least <= (path?.length ?? least) + 1) return asNear ? undefined : { parent: nearest }
  // A wrong guess would make a selector match nothing, without any error.
  const takesAnyKey = !path && !/selector/i.test(mapAbove?.key ?? "")
  if (mapAbove?.parent === parent && (takesAnyKey || paths.some(([first]) => first === mapAbove.key)))
    return { parent: mapAbove }
  return path && !otherPath ? homeAt(parent, path, field) : undefined
}

/** The steps from one entry to another, by way of their common ancestor. */
function distance(from: Entry, to: Entry): number {
  const [up, down] = [lineageOf(from), lineageOf(to)]
  return up.findIndex((each) => down.includes(each)) + down.findIndex((each) => up.includes(each))
}

/** Follows the keys as far as the text has them. A path through a list leads to no home. */
function homeAt(parent: Entry, keys: readonly string[], field: Entry): Home | undefined {
  const next = parent.children.find(({ key }) => key === keys[0])
  if (next) return next.value === "" ? homeAt(next, keys.slice(1), field) : undefined
  const expected = [...keys, field.key].reduce((shape, key) => shapeWithin(shape, { type: "field", key }), parent.shape)
  const isTaken = keys.length === 0 && parent.children.some(({ key }) => key === field.key)
  return expected && suits(field, expected) && !isTaken ? { parent, missingKeys: keys } : undefined
}
