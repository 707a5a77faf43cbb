// Names are kept in lower case and without their final dot, so the root zone is "".

export const normalName = (name: string): string => name.toLowerCase().replace(/\.$/, "")

export const inZone = (name: string, zone: string): boolean => zone === "" || name === zone || name.endsWith(`.${zone}`)

export const inZones = (name: string, zones: readonly string[]): boolean => zones.some((zone) => inZone(name, zone))

/** The item whose zone is the longest one that contains the name. */
export const closest = <T>(items: readonly T[], name: string, zoneOf: (item: T) => string): T | undefined =>
  items.filter((item) => inZone(name, zoneOf(item))).toSorted((a, b) => zoneOf(b).length - zoneOf(a).length)[0]
