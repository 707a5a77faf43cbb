import type { CallProgram } from "../../../machine/terminal/machine.ts"
import { containerTools } from "../../docker/docker.ts"
import { withDockerEnv } from "./images.ts"
import { k3d } from "./k3d.ts"
import { kind } from "./kind.ts"
import { minikube } from "./minikube.ts"

const tools = { ...containerTools, docker: withDockerEnv(containerTools.docker), minikube, kind, k3d }

export type ToolName = keyof typeof tools

export const loadTool = (name: ToolName): CallProgram => tools[name]
