# shellcheck shell=bash

before_changes() {
  serve_photos
  node -e 'http.createServer((request, response) => request.on("end", () => response.end()).pipe(process.stdout)).listen(8080)' >posted &
}

before_changes_end() {
  await test -s inbox.cursor
  curl -T cat.jpg localhost:3000/kv/inbox/new
  await grep -q inbox/new posted
}
