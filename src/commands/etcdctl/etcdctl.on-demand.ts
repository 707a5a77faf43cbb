import type { CallProgram } from "../../machine/terminal/machine.ts"
import { etcdctl } from "./etcdctl.ts"
import { etcdutl } from "./etcdutl.ts"

export const loadEtcdctl = (): CallProgram => etcdctl

export const loadEtcdutl = (): CallProgram => etcdutl
