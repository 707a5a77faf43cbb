import { leaf } from "../../core/api/field-management/field-set.ts"
import { bootstrapPolicy } from "../../core/api/rbac/bootstrap/index.ts"
import { noTables } from "../../machine/net/netfilter.ts"
import type { SnapshotFormat } from "../../core/sim/snapshot/format.ts"
import { engineId } from "./engine-id.ts"

/** A constant that is stored in an actor's state and later compared with `===` must be listed here. */
export const snapshotFormat: SnapshotFormat = { engine: engineId, constants: [bootstrapPolicy, noTables, leaf] }
