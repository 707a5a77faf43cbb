import { managerOf } from "../runtime/manager.ts"
import { csiAttacher } from "./attacher.ts"
import { driverAccount, driverUser } from "./calls.ts"
import { csiProvisioner } from "./provisioner.ts"
import { csiResizer } from "./resizer.ts"

/** The controller plugin of the cloud's CSI drivers, with its sidecars. */
export const csiController = managerOf(driverAccount, driverUser, [csiProvisioner, csiAttacher, csiResizer])
