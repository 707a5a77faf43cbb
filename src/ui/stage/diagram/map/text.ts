import { addMessages } from "../../../../messages/format.ts"
import { systemMap } from "../../../../messages/map.ts"

/** The map's messages load with its code. */
export const mapText = addMessages("map", systemMap)
