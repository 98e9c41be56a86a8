# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and test-guides.sh use the variables

before_changes() {
  machines=(10.0.0.2)
  serve "kittenfs serve"
  token=$(sed -n 's/^KITTEN_TOKEN=//p' ~/.config/kittenfs/config)
  rm ~/.config/kittenfs/config
  cp 10.0.0.2/kittenfs-data/tls/ca.pem offsite.pem
  machines=(.)
  serve_photos
  mkdir -p /mnt/usb
  node -e 'http.createServer((request, response) => request.on("end", () => response.end()).pipe(process.stdout)).listen(8080)' >posted &
}

before_changes_end() {
  cmp cat.jpg /mnt/usb/photos/cat.jpg
  curl --cacert offsite.pem -u ":$token" https://10.0.0.2:3000/kv/photos/cat.jpg | cmp - cat.jpg
  await test -s inbox.cursor
  curl -T cat.jpg localhost:3000/kv/inbox/new
  await grep -q inbox/new posted
}
