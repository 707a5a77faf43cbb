import { samplePage } from "../programs/servers/sample-page.ts"
import { defineImage, official, ownedBy, type Description } from "./description.ts"
import type { Image } from "./image.ts"
import { variantsWith } from "./releases.ts"
import { handledBy } from "./starters.ts"

export const nginxRoot = "/usr/share/nginx/html"
const nginxUser = 101

const welcomePage = samplePage(
  "Welcome to nginx!",
  "#047857",
  `<h1>Welcome to nginx!</h1>
<p>The web server works. This is its default page, the file index.html in <code>${nginxRoot}</code>.</p>
<p>To serve your own, mount a volume there or copy your files into an image.</p>`,
)
const errorPage = samplePage("Error", "#b91c1c", "<h1>An error occurred.</h1>")

const temporaryPaths = `
    proxy_temp_path /tmp/proxy_temp;
    client_body_temp_path /tmp/client_temp;
    fastcgi_temp_path /tmp/fastcgi_temp;
    uwsgi_temp_path /tmp/uwsgi_temp;
    scgi_temp_path /tmp/scgi_temp;
`

const mainFile = (isRoot: boolean): string => `${isRoot ? "\nuser  nginx;" : ""}
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        ${isRoot ? "/run" : "/tmp"}/nginx.pid;

events {
    worker_connections  1024;
}

http {${isRoot ? "" : temporaryPaths}
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    keepalive_timeout  65;

    include /etc/nginx/conf.d/*.conf;
}
`

const defaultServer = (port: number): string => `server {
    listen       ${port};
    server_name  localhost;

    location / {
        root   ${nginxRoot};
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   ${nginxRoot};
    }
}
`

const filesFor = (isRoot: boolean): Readonly<Record<string, string>> => ({
  [`${nginxRoot}/index.html`]: welcomePage,
  [`${nginxRoot}/50x.html`]: errorPage,
  "/etc/nginx/nginx.conf": mainFile(isRoot),
  ...Object.fromEntries(
    ["fastcgi", "scgi", "uwsgi"].map((name) => [`/etc/nginx/${name}_params`, `# Orrery: ${name} is not simulated\n`]),
  ),
  "/etc/nginx/mime.types": "types {\n    text/html  html htm;\n    text/css   css;\n    text/plain txt;\n}\n",
  "/etc/nginx/conf.d/default.conf": defaultServer(isRoot ? 80 : 8080),
})

export const nginx: Description = {
  repository: official("nginx"),
  tags: {
    series: {
      "1.6": 3,
      "1.7": 12,
      "1.8": 1,
      "1.9": 15,
      "1.10": 3,
      "1.11": 13,
      "1.12": 2,
      "1.13": 12,
      "1.14": 2,
      "1.15": 12,
      "1.16": 1,
      "1.17": 10,
      "1.18": 0,
      "1.19": 10,
      "1.20": 2,
      "1.21": 6,
      "1.22": 1,
      "1.23": 4,
      "1.24": 0,
      "1.25": 5,
      "1.26": 3,
      "1.27": 5,
      "1.28": 3,
      "1.29": 8,
      "1.30": 0,
    },
    aliases: { stable: "1.30", mainline: "1.29" },
    variants: variantsWith("perl", "otel"),
  },
  sizeBytes: 72_000_000,
  system: "debian",
  accounts: { nginx: nginxUser },
  owners: { "/var/cache/nginx": ownedBy(0), "/var/log/nginx": ownedBy(0) },
  entrypoint: ["/docker-entrypoint.sh"],
  cmd: ["nginx", "-g", "daemon off;"],
  env: (version) => ({ NGINX_VERSION: version }),
  files: filesFor(true),
  tools: ["curl", "envsubst"],
  unread: { variables: /^NGINX_ENVSUBST_(FILTER|STREAM_\w+)$|^NGINX_ENTRYPOINT_LOCAL_RESOLVERS$/ },
  programs: { nginx: handledBy("nginx") },
}

/** The frontend of the task "Connect a Frontend to a Backend Using Services". */
const proxyToHello = "server {\n    listen 80;\n\n    location / {\n        proxy_pass http://hello;\n    }\n}\n"

const forNginx = { uid: nginxUser, gid: 0, mode: 0o775 }

const descriptions: readonly Description[] = [
  nginx,
  {
    ...nginx,
    repository: "docker.io/nginxinc/nginx-unprivileged",
    user: String(nginxUser),
    owners: { "/var/cache/nginx": forNginx, "/etc/nginx": forNginx, "/etc/nginx/conf.d": forNginx },
    files: filesFor(false),
  },
  {
    ...nginx,
    repository: "registry.k8s.io/nginx-slim",
    tags: /^0\.\d{1,2}$/,
    sizeBytes: 22_000_000,
    env: () => ({ NGINX_VERSION: "1.13.3" }),
  },
  {
    ...nginx,
    repository: "gcr.io/google-samples/hello-frontend",
    tags: /^1\.0$/,
    env: () => ({ NGINX_VERSION: "1.9.14" }),
    files: { ...filesFor(true), "/etc/nginx/conf.d/default.conf": proxyToHello },
  },
  { ...nginx, repository: "registry.k8s.io/e2e-test-images/nginx", tags: /^1\.\d{2}-\d$/, system: "alpine" },
]

export const nginxImages: readonly Image[] = descriptions.map(defineImage)
