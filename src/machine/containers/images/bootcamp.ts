import { stamps } from "../logs.ts"
import { serverConfig } from "../programs/server-config.ts"
import type { Image } from "./image.ts"

/** The source of the image's server.js for version `v`. */
const source = (v: string): string => `var http = require('http');
var requests=0;
var podname= process.env.HOSTNAME;
var startTime;
var host;
var handleRequest = function(request, response) {
  response.setHeader('Content-Type', 'text/plain');
  response.writeHead(200);
  response.write("Hello Kubernetes bootcamp! | Running on: ");
  response.write(host);
  response.end(" | v=${v}\\n");
  console.log("Running On:" ,host, "| Total Requests:", ++requests,"| App Uptime:", (new Date() - startTime)/1000 , "seconds", "| Log Time:",new Date());
}
var www = http.createServer(handleRequest);
www.listen(8080,function () {
    startTime = new Date();;
    host = process.env.HOSTNAME;
    console.log ("Kubernetes Bootcamp App Started At:",startTime, "| Running On: " ,host, "\\n" );
});
`

const repositories: readonly string[] = [
  "docker.io/jocatalin/kubernetes-bootcamp",
  "gcr.io/google-samples/kubernetes-bootcamp",
  "gcr.io/k8s-minikube/kubernetes-bootcamp",
  "registry.k8s.io/kubernetes-bootcamp",
]

/** Both versions of the "Kubernetes Basics" tutorial app. It responds on port 8080 with its Pod's name. */
export const bootcamps: readonly Image[] = repositories.flatMap((repository) => [
  bootcamp(repository, "1", /^(latest|v1)$/),
  bootcamp(repository, "2", /^v2$/),
])

function bootcamp(repository: string, version: string, tags: RegExp): Image {
  return {
    repository,
    tags,
    sizeBytes: 84_000_000,
    entrypoint: [],
    cmd: ["/bin/sh", "-c", "node server.js"],
    commands: true,
    extra: ["curl"],
    env: {
      PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
      NPM_CONFIG_LOGLEVEL: "info",
      NODE_VERSION: "6.3.1",
    },
    files: { "/server.js": source(version) },
    own: (process) =>
      process.argv.join(" ").replace(/^\/bin\/sh -c /, "") === "node server.js"
        ? { type: "run", program: "web-server", config: serverConfig(process, serverOf(process, version), [8080]) }
        : undefined,
  }
}

const serverOf = ({ env }: Parameters<Image["own"]>[0], version: string): Parameters<typeof serverConfig>[1] => {
  const host = env["HOSTNAME"] ?? ""
  return {
    otherwise: `Hello Kubernetes bootcamp! | Running on: ${host} | v=${version}\n`,
    greeting: `Kubernetes Bootcamp App Started At: ${stamps.milli} | Running On:  ${host} \n\n`,
    access: "bootcamp",
    takenCode: 1,
    // On SIGTERM the container exits with 143 (128 + 15). The server does not shut down by itself, because the real
    // image runs a shell as PID 1, which does not forward the signal.
    termCode: 143,
  }
}
