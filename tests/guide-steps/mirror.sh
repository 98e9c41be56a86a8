# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_mirror() {
  machines=(10.0.0.2)
  serve "kittenfs serve"
  token=$(sed -n 's/^KITTEN_TOKEN=//p' ~/.config/kittenfs/config)
  rm ~/.config/kittenfs/config
  cp 10.0.0.2/kittenfs-data/tls/ca.pem offsite.pem
  machines=(.)
  serve_photos
  head -c 1000 /dev/urandom >dog.jpg
  mkdir -p /mnt/usb
}

before_mirror_end() {
  cmp dog.jpg /mnt/usb/photos/dog.jpg
  [ ! -e /mnt/usb/photos/cat.jpg ]
  curl --cacert offsite.pem -u ":$token" https://10.0.0.2:3000/kv/photos/dog.jpg | cmp - dog.jpg
}
