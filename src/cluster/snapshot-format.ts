import { leaf } from "../api/field-management/field-set.ts"
import { bootstrapPolicy } from "../api/rbac/bootstrap/index.ts"
import { noTables } from "../net/netfilter.ts"
import type { SnapshotFormat } from "../sim/snapshot/format.ts"
import { engineId } from "./engine-id.ts"

/** A constant that is stored in an actor's state and later compared with `===` must be listed here. */
export const snapshotFormat: SnapshotFormat = { engine: engineId, constants: [bootstrapPolicy, noTables, leaf] }
